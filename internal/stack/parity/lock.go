package parity

import (
	"bytes"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/mask"
	"github.com/paws360/pawskind/internal/yamltree"
)

// LockFile is the name of the file with a target's facts, which a project checks in.
const LockFile = "parity.lock.yaml"

const lockVersion = 1

// lock is the contents of a lock file. It has the names of secrets and never their values.
type lock struct {
	Version   int                  `yaml:"version"`
	Name      string               `yaml:"name"`
	Complete  []string             `yaml:"complete,omitempty"`
	Absent    []string             `yaml:"absent,omitempty"`
	Facts     yaml.Node            `yaml:"facts"`
	Details   map[string]details   `yaml:"details,omitempty"`
	Behaviour map[string][]float64 `yaml:"behaviour,omitempty"`
	Secrets   []string             `yaml:"secrets,omitempty"`
	Unread    []Unread             `yaml:"unread,omitempty"`
}

// details is what most facts do not have.
type details struct {
	Others  []string `yaml:"others,omitempty"`
	Default bool     `yaml:"default,omitempty"`
	// Unread is why the fact has no value.
	Unread string `yaml:"unread,omitempty"`
}

const lockHeader = "# The facts of an environment, for pawskind diff. 'pawskind diff lock' writes this file.\n"

// Lock returns the facts as the contents of a lock file. Without a rule a fact is not compared, so it is left out.
// It masks the secrets of the facts, and those that are known otherwise.
func (f *Facts) Lock(rules *Rules, known *mask.Set) ([]byte, error) {
	hide := known.With()
	f.LearnSecrets(hide)
	f = mask.Apply(hide, f).Value()
	content := lock{
		Version: lockVersion, Name: f.Name, Complete: f.Complete, Absent: f.Absent, Behaviour: f.Behaviour,
		Secrets: f.Secrets, Facts: yaml.Node{Kind: yaml.MappingNode}, Details: map[string]details{}, Unread: f.Unread,
	}
	for _, fact := range rules.Known(f.Facts) {
		if len(fact.Others) > 0 || fact.Default || fact.Unread != "" {
			content.Details[fact.Key] = details{fact.Others, fact.Default, fact.Unread}
		}
		if fact.Unread == "" {
			content.Facts.Content = append(content.Facts.Content,
				&yaml.Node{Kind: yaml.ScalarNode, Value: fact.Key},
				&yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: fact.Value})
		}
	}
	out := bytes.NewBufferString(lockHeader)
	encoder := yaml.NewEncoder(out)
	encoder.SetIndent(2)
	if err := encoder.Encode(content); err != nil {
		return nil, fmt.Errorf("write the facts of %s: %w", f.Name, err)
	}
	return out.Bytes(), nil
}

// IsLock reports whether a file is a lock file.
func IsLock(content []byte) bool {
	return bytes.HasPrefix(content, []byte(lockHeader[:strings.IndexByte(lockHeader, ',')])) ||
		bytes.Contains(content, []byte("\nversion: 1\nname: ")) && bytes.Contains(content, []byte("\nfacts:"))
}

// ReadLock reads the contents of a lock file. source is its name for the facts.
func ReadLock(source string, content []byte) (Facts, error) {
	var l lock
	if err := yamltree.Unmarshal(content, &l); err != nil {
		return Facts{}, fmt.Errorf("%s: %w", source, err)
	}
	if l.Version != lockVersion {
		return Facts{}, fmt.Errorf("%s has version %d; this pawskind reads version %d", source, l.Version, lockVersion)
	}
	f := Facts{
		Name: l.Name, Complete: l.Complete, Absent: l.Absent, Behaviour: l.Behaviour, Secrets: l.Secrets,
		Unread: l.Unread,
	}
	for key, d := range l.Details {
		if d.Unread != "" {
			f.AddUnread(key, source, d.Unread)
		}
	}
	for i := 0; i+1 < len(l.Facts.Content); i += 2 {
		key, value := l.Facts.Content[i], l.Facts.Content[i+1]
		d := l.Details[key.Value]
		f.Set(Fact{
			Key: key.Value, Value: value.Value, Source: fmt.Sprintf("%s:%d", source, key.Line), Others: d.Others,
			Default: d.Default,
		})
	}
	return f, nil
}
