/** Exchanges database files and WALs with upstream's programs. */
@NullMarked
package io.jarnetes.tests.etcd.storage;

import org.jspecify.annotations.NullMarked;
