package requests

import (
	"math/rand/v2"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/paws360/pawskind/internal/fuzztest"
)

func FuzzParse(f *testing.F) {
	fuzztest.Add(f, `@host = http://web
@id = {{$uuid}}-{{$randomInt 1 9}}-{{$datetime rfc1123}}
# @name login
POST {{host}}/login HTTP/1.1
  ?next={{id}}
Content-Type: multipart/form-data

< body.txt

> {% client.global.set("token", response.body.token);
%}
###
GET /orders/{{login.response.body.$.items[0].id}}
Authorization: Basic a {{token}}
`)
	folder := fstest.MapFS{"body.txt": {Data: []byte("{{id}}")}}
	f.Fuzz(func(_ *testing.T, content string) {
		file, err := Parse("a.http", []byte(content), folder)
		if err != nil {
			return
		}
		s := &Sender{File: file, Apps: shop{}}
		_, _ = s.Check(), s.Chains()
		values := s.newScope(func(words []string) string { return dynamicValue(words, time.Time{}, rand.IntN) })
		values.answers["login"] = received{body: []byte(`{"items": [{"id": 1}]}`)}
		for _, r := range file.Requests {
			values.expand(strings.Join(r.texts(), "\n"))
		}
	})
}
