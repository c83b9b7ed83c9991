// The Mutex and the Semaphore of redis-semaphore. Each thread of Assay is a task on one connection.
import { createInterface } from "node:readline";
import { Redis } from "ioredis";
import { Mutex, Semaphore } from "redis-semaphore";

interface Request {
  id: number;
  f: string;
  key: string;
  value: unknown;
  thread?: number;
  waitMillis?: number;
  cancelMicros?: number;
}
interface Completion {
  type: "ok" | "fail" | "info";
  error?: string;
}

const held = new Map<number | undefined, Mutex | Semaphore>();
let redis: Redis | undefined;

async function acquire(connection: Redis, request: Request): Promise<Completion> {
  const options = {
    lockTimeout: Number(process.env.ASSAY_LEASE_MILLIS),
    acquireTimeout: request.waitMillis ?? 2000,
    retryInterval: 50,
    // The default throws from a timer. Here, isAcquired reports the loss.
    onLockLost: (): void => {},
  };
  const lock = Array.isArray(request.value)
    ? new Semaphore(connection, request.key, Number(request.value[1]), options)
    : new Mutex(connection, request.key, options);
  const signal = request.cancelMicros ? AbortSignal.timeout(Math.floor(request.cancelMicros / 1000)) : undefined;
  try {
    if (!(await lock.tryAcquire(signal))) return { type: "fail", error: "held" };
  } catch (error) {
    if (signal?.aborted) return { type: "fail", error: "cancelled" };
    throw error;
  }
  held.set(request.thread, lock);
  return { type: "ok" };
}

async function perform(request: Request): Promise<Completion> {
  redis ??= new Redis(`redis://${process.env.ASSAY_ADDRESS}`, { commandTimeout: 1000 }).on("error", console.error);
  const lock = held.get(request.thread);
  switch (request.f) {
    case "acquire":
    case "acquire-permit":
      return acquire(redis, request);
    case "alive":
      return lock?.isAcquired ? { type: "ok" } : { type: "fail", error: "expired" };
    case "release":
      held.delete(request.thread);
      await lock?.release();
      return { type: "ok" };
    default:
      return { type: "fail", error: "unsupported" };
  }
}

const operations = ["acquire", "acquire-permit", "alive", "release"];
console.log(JSON.stringify({ operations, habits: ["cancellation", "sharing"] }));
for await (const line of createInterface({ input: process.stdin })) {
  const request: Request = JSON.parse(line);
  void perform(request)
    .catch((error: unknown): Completion => ({ type: "info", error: String(error) }))
    .then((completion) => console.log(JSON.stringify({ id: request.id, ...completion })));
}
process.exit(0);
