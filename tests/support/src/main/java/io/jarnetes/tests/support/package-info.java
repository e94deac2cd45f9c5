/**
 * What the tests of all modules share: starting our programs and upstream's, ports, waits, cases,
 * seeds and transcripts. Of our own code it uses only {@code lib/text}, so that every other module
 * can test with it.
 */
@NullMarked
package io.jarnetes.tests.support;

import org.jspecify.annotations.NullMarked;
