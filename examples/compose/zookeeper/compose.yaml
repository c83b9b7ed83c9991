x-server: &server
  image: assay-example-zookeeper
  labels: {assay.image: image.tar}
x-servers: &servers server.1=zk1:2888:3888 server.2=zk2:2888:3888 server.3=zk3:2888:3888

services:
  zk1: {<<: *server, environment: {ZOO_MY_ID: 1, ZOO_SERVERS: *servers}}
  zk2: {<<: *server, environment: {ZOO_MY_ID: 2, ZOO_SERVERS: *servers}}
  zk3: {<<: *server, environment: {ZOO_MY_ID: 3, ZOO_SERVERS: *servers}}
