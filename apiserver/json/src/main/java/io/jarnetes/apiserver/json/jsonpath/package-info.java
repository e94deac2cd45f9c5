/**
 * JSONPath in the dialect of kubectl, for the printer columns of custom resources.
 *
 * <p>Threads: a parsed path never changes, and any thread may use it.
 */
@NullMarked
package io.jarnetes.apiserver.json.jsonpath;

import org.jspecify.annotations.NullMarked;
