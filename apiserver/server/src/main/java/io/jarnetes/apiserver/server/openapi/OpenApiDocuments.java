package io.jarnetes.apiserver.server.openapi;

/** The OpenAPI documents of everything that a server serves now. */
public interface OpenApiDocuments {

    OpenApiV2 openApiV2();

    OpenApiV3 openApiV3();
}
