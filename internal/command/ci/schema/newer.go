package schema

import (
	"maps"
	"strings"
)

// newerKeys are the keys of workflows that act's schema lacks or has otherwise, by mapping. A key with ! is required.
// Source: GitHub, "Workflow syntax for GitHub Actions".
var newerKeys = map[string]string{
	"concurrency-mapping":       "queue:queue",
	"container-mapping":         "options:string",
	"service-container-mapping": "options:string entrypoint:string command:string",
	"cron-mapping":              "cron!:cron-pattern timezone:non-empty-string",
	"job-environment-mapping":   "deployment:boolean",
	"job-factory":               "snapshot:snapshot",
	"snapshot-mapping":          "image-name!:non-empty-string if:snapshot-if version:non-empty-string",
	"on-mapping-strict":         "image_version:any",
	"workflow-dispatch-input":   "options:sequence-of-string",
	"permissions-mapping": "artifact-metadata:permission-level-any code-quality:permission-level-any " +
		"drives:permission-level-any copilot-requests:permission-level-write-or-no-access " +
		"models:permission-level-read-or-no-access vulnerability-alerts:permission-level-read-or-no-access",
	"run-step":      "background:boolean",
	"regular-step":  "background:boolean",
	"wait-step":     stepKeys + " wait!:step-ids",
	"wait-all-step": stepKeys + " wait-all!:switch",
	"cancel-step":   stepKeys + " cancel!:non-empty-string",
	"parallel-step": "parallel!:steps",
}

const stepKeys = "name:step-name id:step-id continue-on-error:step-continue-on-error"

// newerChoices are the definitions that allow one of several others.
var newerChoices = map[string]string{
	"steps-item":         "run-step regular-step wait-step wait-all-step cancel-step parallel-step",
	"services-container": "non-empty-string service-container-mapping",
	"snapshot":           "non-empty-string snapshot-mapping",
	"step-ids":           "non-empty-string sequence-of-non-empty-string",
	"switch":             "null boolean",
}

// nonEmpty are the texts that must not be empty. The types of act do not carry that.
const nonEmpty = "cron-pattern job-id shell step-id step-uses workflow-call-output-name workflow-call-secret-name " +
	"workflow-dispatch-input-name working-directory"

// withNewer adds to the schema of workflows what GitHub has accepted since.
func withNewer(all map[string]definition) map[string]definition {
	all["service-container-mapping"] = definition{
		Mapping: &mapping{Properties: maps.Clone(all["container-mapping"].Mapping.Properties)},
	}
	for name, keys := range newerKeys {
		if all[name].Mapping == nil {
			all[name] = definition{Mapping: &mapping{Properties: map[string]property{}}}
		}
		for entry := range strings.FieldsSeq(keys) {
			key, kind, _ := strings.Cut(entry, ":")
			key, required := strings.CutSuffix(key, "!")
			all[name].Mapping.Properties[key] = property{kind, required}
		}
	}
	for name, choices := range newerChoices {
		all[name] = definition{Context: all[name].Context, OneOf: strings.Fields(choices)}
	}
	for name := range strings.FieldsSeq(nonEmpty) {
		all[name].String.NonEmpty = true
	}
	all["queue"] = definition{AllowedValues: []string{"single", "max"}}
	all["snapshot-if"] = definition{Context: all["services-container"].Context, String: all["string"].String}
	return all
}
