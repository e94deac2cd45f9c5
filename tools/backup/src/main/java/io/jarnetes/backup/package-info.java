/**
 * Reads backups, and the objects that Kubernetes stores in etcd, for the console and the launcher's
 * commands. Nothing here changes its source, or knows flags.
 */
@NullMarked
package io.jarnetes.backup;

import org.jspecify.annotations.NullMarked;
