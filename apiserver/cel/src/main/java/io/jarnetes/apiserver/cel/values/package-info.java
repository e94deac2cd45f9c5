/**
 * The values of expressions. Values are plain Java objects:
 *
 * <table>
 *   <caption>Types of the language and their classes</caption>
 *   <tr><td>null_type</td><td>{@link io.jarnetes.apiserver.cel.values.Null}</td></tr>
 *   <tr><td>bool, int, double, string</td><td>Boolean, Long, Double, String</td></tr>
 *   <tr><td>uint</td><td>{@link io.jarnetes.apiserver.cel.values.Uint}</td></tr>
 *   <tr><td>bytes</td><td>{@link com.google.protobuf.ByteString}</td></tr>
 *   <tr><td>timestamp, duration</td><td>GoTimestamp, Duration</td></tr>
 *   <tr><td>list, map</td><td>List, Map; those of JSON are views that convert on reading</td></tr>
 *   <tr><td>optional_type</td><td>Optional</td></tr>
 *   <tr><td>type</td><td>{@link io.jarnetes.apiserver.cel.values.TypeValue}</td></tr>
 *   <tr><td>all others</td><td>{@link io.jarnetes.apiserver.cel.values.Opaque}</td></tr>
 * </table>
 *
 * <p>Threads: values don't change, and any thread may read them.
 */
@NullMarked
package io.jarnetes.apiserver.cel.values;

import org.jspecify.annotations.NullMarked;
