/**
 * {@code etcdctl}: upstream's commands, flags, output and exit statuses. {@link
 * io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram} is the program, {@code Commands} lists all commands,
 * and the packages below contain them.
 *
 * <p>Words, keys and values are strings of bytes ({@link io.jarnetes.etcd.access.client.Bytes}).
 * Commands declare their flags when they are called, and load no classes that they don't need,
 * because the start time matters.
 */
@NullMarked
package io.jarnetes.etcd.ctl.etcdctl;

import org.jspecify.annotations.NullMarked;
