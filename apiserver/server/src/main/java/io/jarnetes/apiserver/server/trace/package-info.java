/** What the layers report about the request that their thread serves. */
@NullMarked
package io.jarnetes.apiserver.server.trace;

import org.jspecify.annotations.NullMarked;
