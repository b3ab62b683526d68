export { type TestContext, testContext } from "../worker/context.js";
export { type NodeOptions, startNode, type TestNode } from "./node.js";
