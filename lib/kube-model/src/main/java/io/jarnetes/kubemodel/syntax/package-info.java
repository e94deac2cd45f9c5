/**
 * The syntax of names, label selectors and address ranges, for both the API server and controllers.
 * Nothing here keeps state.
 */
@NullMarked
package io.jarnetes.kubemodel.syntax;

import org.jspecify.annotations.NullMarked;
