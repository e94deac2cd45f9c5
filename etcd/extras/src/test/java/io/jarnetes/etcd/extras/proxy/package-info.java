@NullMarked
package io.jarnetes.etcd.extras.proxy;

import org.jspecify.annotations.NullMarked;
