/** What tests change in the API server of {@code up --temporary}. Safe for all threads. */
@NullMarked
package io.jarnetes.apiserver.server.lab;

import org.jspecify.annotations.NullMarked;
