package dockerdns

import (
	"strings"

	"golang.org/x/net/dns/dnsmessage"
)

// qualify returns a query with the domain behind its name, and that name. It returns nil if the name has a domain.
func qualify(query []byte, domain string) ([]byte, dnsmessage.Name) {
	var m dnsmessage.Message
	if err := m.Unpack(query); err != nil || len(m.Questions) != 1 {
		return nil, dnsmessage.Name{}
	}
	name := m.Questions[0].Name
	label := strings.TrimSuffix(name.String(), ".")
	full, err := dnsmessage.NewName(label + "." + domain + ".")
	if err != nil || label == "" || strings.Contains(label, ".") {
		return nil, dnsmessage.Name{}
	}
	m.Questions[0].Name = full
	text, err := m.Pack()
	if err != nil {
		return nil, dnsmessage.Name{}
	}
	return text, name
}

// rename returns a successful answer with the name that the client asked for. It returns nil for any other answer.
func rename(answer []byte, name dnsmessage.Name) []byte {
	var m dnsmessage.Message
	if err := m.Unpack(answer); err != nil || m.RCode != dnsmessage.RCodeSuccess || len(m.Questions) != 1 {
		return nil
	}
	full := m.Questions[0].Name
	m.Questions[0].Name = name
	for i := range m.Answers {
		if m.Answers[i].Header.Name == full {
			m.Answers[i].Header.Name = name
		}
	}
	text, err := m.Pack()
	if err != nil {
		return nil
	}
	return text
}
