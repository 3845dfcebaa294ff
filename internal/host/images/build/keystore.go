package build

import (
	"bytes"
	"crypto/sha1"
	"encoding/binary"
	"fmt"
	"unicode/utf16"
)

// Numbers of the format JKS.
const (
	jksMagic       = 0xfeedfeed
	jksVersion     = 2
	jksCertificate = 2
)

// keyStore returns certificates as a Java key store. All versions of Java read this format. Without a password, they do
// not check the digest at its end, which the format requires.
func keyStore(certificates [][]byte) []byte {
	var store bytes.Buffer
	text := func(value string) {
		_ = binary.Write(&store, binary.BigEndian, uint16(len(value)))
		store.WriteString(value)
	}
	_ = binary.Write(&store, binary.BigEndian, []uint32{jksMagic, jksVersion, uint32(len(certificates))})
	for i, certificate := range certificates {
		_ = binary.Write(&store, binary.BigEndian, uint32(jksCertificate))
		text(fmt.Sprintf("host-%d", i))
		_ = binary.Write(&store, binary.BigEndian, uint64(0)) // the time of its creation
		text("X.509")
		_ = binary.Write(&store, binary.BigEndian, uint32(len(certificate)))
		store.Write(certificate)
	}
	digest := sha1.New()
	_ = binary.Write(digest, binary.BigEndian, utf16.Encode([]rune("changeit")))
	digest.Write([]byte("Mighty Aphrodite"))
	digest.Write(store.Bytes())
	return digest.Sum(store.Bytes())
}
