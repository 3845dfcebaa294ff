package sbom

import "encoding/json"

// readConda reads the record that conda keeps of an installed package.
func readConda(found *Contents, name string, content []byte) error {
	var record struct{ Name, Version, License string }
	if err := json.Unmarshal(content, &record); err != nil {
		return err
	}
	p := Package{Kind: Conda, Name: record.Name, Version: record.Version, Path: name}
	if record.License != "" {
		p.Licenses = []string{record.License}
	}
	found.Packages = append(found.Packages, p)
	return nil
}
