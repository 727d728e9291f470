package dev.upg.clusters.openmldb.http;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * What came over HTTP.
 *
 * @param path without its query
 * @param query after the question mark, or empty
 * @param authorized whether there was an Authorization header
 * @param agent the User-Agent, or empty
 */
record Call(String method, String path, String query, boolean authorized, String contentType, String agent,
    String body) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The body as JSON; nothing is an empty object. */
  JsonNode json() {
    return body.isBlank() ? JSON.createObjectNode() : JSON.readTree(body);
  }
}
