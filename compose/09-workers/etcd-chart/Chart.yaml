apiVersion: v2
name: etcd
description: A small etcd cluster with a root password, from the image jarnetes
version: 1.0.0
