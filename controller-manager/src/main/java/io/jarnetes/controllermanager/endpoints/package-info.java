/**
 * The pods behind Services: EndpointSlices, and Endpoints for old clients. {@link
 * io.jarnetes.controllermanager.endpoints.Backends} finds them, and {@link
 * io.jarnetes.controllermanager.endpoints.Slices} and {@link
 * io.jarnetes.controllermanager.endpoints.Subsets} compute the objects, all without I/O. {@link
 * io.jarnetes.controllermanager.endpoints.Mirror} copies Endpoints that somebody wrote by hand to
 * EndpointSlices. {@link io.jarnetes.controllermanager.endpoints.SlicePlan} fills the slices of
 * both.
 */
@NullMarked
package io.jarnetes.controllermanager.endpoints;

import org.jspecify.annotations.NullMarked;
