//go:build !since_3_5

package main

import "go.etcd.io/etcd/clientv3"

// These aliases give load.go the etcd client of versions before 3.5.
type etcdConfig = clientv3.Config

var connectToEtcd = clientv3.New
