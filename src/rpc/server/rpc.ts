import type { z } from 'zod';
import {
  methods,
  type ErrorCode,
  type Events,
  type EventTopic,
  type Method,
  type Results,
  type RpcNotification,
  type RpcResponse,
} from '../../api/contract.ts';
import { methodTraits } from '../../api/method-traits.ts';
import { logger } from '../../system/logger.ts';
import { ApiError, BackupInTheWayError, NoteLimitError, messageOf, obstacleOf } from '../errors.ts';
import { ReadTimeoutError } from '../timeout-errors.ts';
import type { FileUse } from './chosen-files.ts';

/** The parameters after validation, with trimmed strings. */
export type ValidatedParams<M extends Method> = z.output<(typeof methods)[M]>;

/** A connection, as the handlers see it. */
export interface Client {
  readonly topics: Set<EventTopic>;
  /** Notes that the client has open for live editing. */
  readonly openNotes: Set<string>;
  /** Converts a `path` parameter into the path of a file or folder. Throws ApiError. */
  readonly pathOf: (given: string, use: FileUse) => string;
  notify<T extends EventTopic>(topic: T, params: Events[T]): void;
  /** True if the client has a large backlog of unread messages. */
  isBehind(): boolean;
}

type Handler<M extends Method> = (params: ValidatedParams<M>, client: Client) => Results[M] | Promise<Results[M]>;

export type Handlers = { readonly [M in Method]: Handler<M> };

/** The standard JSON-RPC 2.0 error codes. All other errors use `applicationError`. */
const rpcCodes: Partial<Record<ErrorCode, number>> = {
  'invalid-request': -32602,
  'unknown-method': -32601,
  internal: -32603,
};
const applicationError = -32000;

const isMethod = (name: string): name is Method => Object.hasOwn(methods, name);

/**
 * Handles one request, synchronously if its handler is synchronous. Returns null for a notification, which has no
 * response in JSON-RPC. Never throws or rejects. `handlers` is only incomplete for visitors.
 */
export function handleRequest(
  handlers: Partial<Handlers>,
  client: Client,
  request: unknown,
): RpcResponse | null | Promise<RpcResponse | null> {
  if (typeof request !== 'object' || request === null || Array.isArray(request)) {
    return errorResponse(
      null,
      new ApiError('invalid-request', 'A request is one JSON object; batches are not supported.'),
      -32600,
    );
  }
  const { jsonrpc, id, method, params } = request as Record<string, unknown>;
  if (
    jsonrpc !== '2.0' ||
    typeof method !== 'string' ||
    (id !== undefined && id !== null && typeof id !== 'number' && typeof id !== 'string')
  ) {
    return errorResponse(
      null,
      new ApiError('invalid-request', 'Not a JSON-RPC 2.0 request: it needs jsonrpc "2.0", an id and a method.'),
      -32600,
    );
  }
  const response = respond(handlers, client, { id: id ?? null, method, params });
  if (id !== undefined) return response;
  return response instanceof Promise ? response.then(() => null) : null;
}

function respond(
  handlers: Partial<Handlers>,
  client: Client,
  { id, method, params }: { readonly id: RpcResponse['id']; readonly method: string; readonly params: unknown },
): RpcResponse | Promise<RpcResponse> {
  if (!isMethod(method)) {
    return errorResponse(
      id,
      new ApiError('unknown-method', `There is no method “${method.slice(0, 60)}”. docs/api.md lists them all.`),
    );
  }
  const answered = (response: RpcResponse): RpcResponse => {
    if (methodTraits[method].changesStatus) sendStatus(handlers, client);
    return response;
  };
  try {
    const result = call(handlers, method, params ?? {}, client);
    if (!(result instanceof Promise)) return answered(success(id, result));
    return result.then(
      (value) => answered(success(id, value)),
      (error: unknown) => answered(errorResponse(id, error)),
    );
  } catch (error) {
    return answered(errorResponse(id, error));
  }
}

const success = (id: RpcResponse['id'], result: unknown): RpcResponse => ({ jsonrpc: '2.0', id, result });

function call<M extends Method>(
  handlers: Partial<Handlers>,
  method: M,
  params: unknown,
  client: Client,
): Results[M] | Promise<Results[M]> {
  const handler: Handler<M> | undefined = handlers[method];
  if (handler === undefined) throw new ApiError('not-for-visitors', `This link does not allow “${method}”.`);
  const parsed = methods[method].safeParse(params);
  if (!parsed.success) throw new ApiError('invalid-request', `${method}: ${describe(parsed.error)}`);
  // The schema and the handler belong to the same method, but the compiler cannot derive that from two look-ups.
  return handler(parsed.data as ValidatedParams<M>, client);
}

/** The status is sent ahead of the result so that the app doesn't briefly show a stale one. */
function sendStatus(handlers: Partial<Handlers>, client: Client): void {
  if (!client.topics.has('status') || handlers.status === undefined) return;
  const status = handlers.status({}, client);
  if (!(status instanceof Promise)) client.notify('status', status);
}

export function notification<T extends EventTopic>(method: T, params: Events[T]): RpcNotification {
  return { jsonrpc: '2.0', method, params };
}

export function errorResponse(id: RpcResponse['id'], error: unknown, number?: number): RpcResponse {
  const known = asApiError(error);
  return {
    jsonrpc: '2.0',
    id,
    error: {
      code: number ?? rpcCodes[known.code] ?? applicationError,
      message: known.message,
      data: {
        code: known.code,
        ...(known instanceof NoteLimitError && { limit: 'notes' as const }),
        ...(known instanceof ReadTimeoutError && { unchanged: true as const }),
        ...(known instanceof BackupInTheWayError && { canSetAside: true as const }),
      },
    },
  };
}

function describe(error: z.core.$ZodError): string {
  return error.issues
    .slice(0, 3)
    .map((issue) => `${issue.path.length > 0 ? `${issue.path.join('.')}: ` : ''}${issue.message}`)
    .join('; ');
}

function asApiError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  const obstacle = obstacleOf(error);
  if (obstacle !== null)
    return new ApiError(
      'storage-failed',
      `${obstacle.cause}. All saved notes are safe. ${obstacle.remedy} and try again.`,
    );
  logger.error('internal error in a call:', error);
  return new ApiError('internal', `Something went wrong inside this member: ${messageOf(error)}`);
}
