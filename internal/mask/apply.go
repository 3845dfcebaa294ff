package mask

import "reflect"

// Masked is a report without secrets. Writers of reports take it, so that none can be called without the mask.
type Masked[T any] struct{ value T }

// Value returns the report.
func (m Masked[T]) Value() T { return m.value }

// Apply returns a deep copy of a report in which all text is masked, before any writer escapes or cuts it.
//
// Keys of maps, unexported fields and strings of a named type, which are enums, stay as they are. So does a field
// with the tag `mask:"-"`. In one with `mask:"known"`, only known values are masked. In a map of texts with
// `mask:"variables"`, the value of a secret's name is masked, too. The report must have no cycle.
func Apply[T any](s *Set, report T) Masked[T] {
	if s == nil {
		panic("mask: a report has no mask")
	}
	s.rewrite(reflect.ValueOf(&report).Elem(), s.Text)
	return Masked[T]{report}
}

// rewrite masks the text of a settable value. It copies what the value refers to.
func (s *Set) rewrite(v reflect.Value, hide func(string) string) {
	masked := func(inner reflect.Value) reflect.Value {
		clone := reflect.New(inner.Type()).Elem()
		clone.Set(inner)
		s.rewrite(clone, hide)
		return clone
	}
	switch kind := v.Kind(); {
	case v.IsZero():
	case v.Type() == reflect.TypeFor[string]():
		v.SetString(hide(v.String()))
	case kind == reflect.Pointer:
		v.Set(masked(v.Elem()).Addr())
	case kind == reflect.Interface:
		v.Set(masked(v.Elem()))
	case kind == reflect.Slice:
		list := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		reflect.Copy(list, v)
		for i := range list.Len() {
			s.rewrite(list.Index(i), hide)
		}
		v.Set(list)
	case kind == reflect.Array:
		for i := range v.Len() {
			s.rewrite(v.Index(i), hide)
		}
	case kind == reflect.Map:
		entries := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, value := range v.Seq2() {
			entries.SetMapIndex(key, masked(value))
		}
		v.Set(entries)
	case kind == reflect.Struct:
		for i := range v.NumField() {
			switch field := v.Type().Field(i); {
			case !field.IsExported() || field.Tag.Get("mask") == "-":
			case field.Tag.Get("mask") == "known":
				s.rewrite(v.Field(i), s.Known)
			default:
				s.rewrite(v.Field(i), hide)
				if field.Tag.Get("mask") == "variables" {
					hideValues(v.Field(i).Interface().(map[string]string)) // it is a copy by now
				}
			}
		}
	}
}

func hideValues(variables map[string]string) {
	for name, value := range variables {
		if value != "" && hidesValue(name) && !placeholder.MatchString(value) {
			variables[name] = Stars
		}
	}
}
