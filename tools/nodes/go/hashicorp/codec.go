package main

import (
	"encoding/binary"
	"reflect"
)

// This file encodes the RPCs of hashicorp/raft compactly, as the values of a struct's fields in
// order. With the names and types that JSON and gob repeat, a run would take a quarter longer.

func encode(value interface{}) []byte { return appendValue(nil, reflect.ValueOf(value)) }

func decode(b []byte, pointer interface{}) { readValue(b, reflect.ValueOf(pointer).Elem()) }

func appendValue(b []byte, v reflect.Value) []byte {
	switch v = reflect.Indirect(v); {
	case v.CanUint():
		return binary.AppendUvarint(b, v.Uint())
	case v.CanInt():
		return binary.AppendUvarint(b, uint64(v.Int()))
	case v.Kind() == reflect.Bool && v.Bool():
		return append(b, 1)
	case v.Kind() == reflect.Bool:
		return append(b, 0)
	case v.Kind() == reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if field := v.Field(i); field.CanInterface() {
				b = appendValue(b, field)
			}
		}
		return b
	}
	b = binary.AppendUvarint(b, uint64(v.Len()))
	if v.Type().Elem().Kind() == reflect.Uint8 {
		return append(b, v.Bytes()...)
	}
	for i := 0; i < v.Len(); i++ {
		b = appendValue(b, v.Index(i))
	}
	return b
}

// readValue decodes the start of b into v, and returns the remaining bytes.
func readValue(b []byte, v reflect.Value) []byte {
	if v.Kind() == reflect.Ptr {
		v.Set(reflect.New(v.Type().Elem()))
		v = v.Elem()
	}
	if v.Kind() == reflect.Struct {
		for i := 0; i < v.NumField(); i++ {
			if field := v.Field(i); field.CanSet() {
				b = readValue(b, field)
			}
		}
		return b
	}
	n, size := binary.Uvarint(b)
	switch b = b[size:]; {
	case v.CanUint():
		v.SetUint(n)
	case v.CanInt():
		v.SetInt(int64(n))
	case v.Kind() == reflect.Bool:
		v.SetBool(n != 0)
	case n == 0:
	case v.Type().Elem().Kind() == reflect.Uint8:
		v.SetBytes(b[:n:n])
		b = b[n:]
	default:
		v.Set(reflect.MakeSlice(v.Type(), int(n), int(n)))
		for i := 0; i < v.Len(); i++ {
			b = readValue(b, v.Index(i))
		}
	}
	return b
}
