/**
 * Text in the format of Go's libraries: JSON of messages, tables, sizes.
 *
 * <p>A {@code String} here, as everywhere in {@code etcdctl}, stands for bytes, one char for each,
 * because keys and values needn't be text: see {@link io.jarnetes.etcd.access.client.Bytes}.
 */
@NullMarked
package io.jarnetes.etcd.ctl.text;

import org.jspecify.annotations.NullMarked;
