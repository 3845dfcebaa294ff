// Package config embeds the manifests of the operator, VictoriaLogs and the metrics for the CLI.
package config

import _ "embed"

//go:embed local.yaml
var manifests []byte

//go:embed logs/logs.yaml
var logSearch []byte

//go:embed metrics/metrics.yaml
var metrics []byte

// Metrics returns the objects of the collector of metrics as a stream of YAML documents. They have no namespace.
func Metrics() []byte { return metrics }

// LogSearch returns the objects of VictoriaLogs as a stream of YAML documents.
func LogSearch() []byte { return logSearch }

// Manifests returns the operator's objects for a local cluster as a stream of YAML documents.
func Manifests() []byte { return manifests }
