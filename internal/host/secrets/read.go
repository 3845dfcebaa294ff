package secrets

// Read returns the secrets in the file without generating any. The file may be missing.
func Read(file string) (map[string]string, error) {
	content, err := read(file)
	if err != nil {
		return nil, err
	}
	return parse(content)
}
