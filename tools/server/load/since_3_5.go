//go:build since_3_5

package main

import clientv3 "go.etcd.io/etcd/client/v3"

// These aliases give load.go the etcd client of version 3.5 and later.
type etcdConfig = clientv3.Config

var connectToEtcd = clientv3.New
