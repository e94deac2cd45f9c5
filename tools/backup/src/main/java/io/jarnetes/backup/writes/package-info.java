/** Describes a write to etcd: what it changed, whose object it was, and who made it. */
@NullMarked
package io.jarnetes.backup.writes;

import org.jspecify.annotations.NullMarked;
