import { Worker } from "distric";
import { shippingFee } from "./shipping.js";

await new Worker().add(shippingFee).run();
