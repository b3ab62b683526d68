// Short names for the types of the HTTP API.
import type { components } from "../api.js";

/** All objects of the HTTP API, by their name in the OpenAPI file. */
export type Schemas = components["schemas"];

export type BatchItem = Schemas["BatchItem"];
export type CatalogOutcome = Schemas["CatalogOutcome"];
export type Instance = Schemas["Instance"];
export type LiveTable = Schemas["LiveTable"];
export type Problem = Schemas["Problem"];
export type Receipt = Schemas["Receipt"];
export type Row = Schemas["Row"];
