export const key = process.env.STRIPE_KEY;
export const region = process.env.REGION ?? "eu";
export const preview = process.env.PREVIEW === "1";
if (process.env.TRACE) console.log("trace");
export const database = connect(process.env.DATABASE_URL, process.env.DB_HOST);
export const secret = process.env.AUTH_SECRET
