package dev.assay.systems.redis;

import dev.assay.core.machine.Machine;
import dev.assay.core.machine.Sockets;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import java.io.IOException;
import java.net.Socket;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs each operation as one script on a master, followed by {@code WAIT}. Every script sets and
 * deletes a key, so reads and refusals also complete only once the replicas have everything that
 * they observed. If too few replicas acknowledge, the outcome is unknown. {@code answeredBy} is the
 * master's name.
 */
record RedisClient(Jedis master, int awaited, String answeredBy) implements OperationClient {
  static final int MILLIS = 2_000;
  private static final long WAIT_MILLIS = 1_000;

  /** A refusal is returned as {@code !reason}. A lock is a two-second lease. */
  private static final String SCRIPT =
      """
      local f, key, value, call = ARGV[1], KEYS[1], cjson.decode(ARGV[2]), redis.call
      call('SET', key .. '-barrier', 1)
      call('DEL', key .. '-barrier')
      local function is(expected)
        local held = call('GET', key)
        return held == expected or tonumber(held) == expected
      end
      if f == 'read' or f == 'count' then return call('GET', key)
      elseif f == 'write' then call('SET', key, value)
      elseif f == 'delete' then call('DEL', key)
      elseif f == 'cas' then
        if not is(value[1]) then return '!mismatch' end
        call('SET', key, value[2])
      elseif f == 'add' then call('SADD', key, value)
      elseif f == 'elements' then return call('SMEMBERS', key)
      elseif f == 'increase' then call('INCR', key)
      elseif f == 'append' or f == 'enqueue' then call('RPUSH', key, value)
      elseif f == 'list' then return call('LRANGE', key, 0, -1)
      elseif f == 'dequeue' then return call('LPOP', key)
      elseif f == 'acquire' or f == 'lead' then
        if not call('SET', key, value, 'NX', 'PX', 2000) then return '!held' end
        return call('INCR', key .. '-token')
      elseif f == 'alive' then
        if not is(value) then return '!expired' end
      elseif f == 'release' or f == 'resign' then
        if is(value) then call('DEL', key) end
      elseif f == 'fence' then
        if tonumber(call('GET', key) or 0) > value then return '!fenced' end
        call('SET', key, value)
      elseif f == 'txn-lists' or f == 'txn-registers' then
        for _, step in ipairs(value) do
          if step[1] == 'append' then call('RPUSH', step[2], step[3])
          elseif step[1] == 'w' then call('SET', step[2], step[3])
          elseif f == 'txn-lists' then step[3] = call('LRANGE', step[2], 0, -1)
          else step[3] = call('GET', step[2]) end
        end
        return value
      end
      """;

  static Jedis connect(String address) {
    return connect(HostAndPort.from(address), MILLIS, ClientSecurity.NONE, "");
  }

  /** With TLS, the certificate is verified for {@code host}: the address may be the proxy's. */
  static Jedis connect(HostAndPort address, int millis, ClientSecurity security, String host) {
    JedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .timeoutMillis(millis)
            .protocol(RedisProtocol.RESP2)
            .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
            .user(security.user().isEmpty() ? null : security.user())
            .password(security.password().isEmpty() ? null : security.password())
            .build();
    JedisSocketFactory plain =
        Machine.current().isVirtual()
            ? () -> emulated(address, millis)
            : new DefaultJedisSocketFactory(address, config);
    return new Jedis(() -> secured(plain.createSocket(), security, host), config);
  }

  private static Socket emulated(HostAndPort address, int millis) {
    try {
      return Sockets.connect(address.toString(), millis);
    } catch (IOException e) {
      throw new JedisConnectionException("cannot connect to " + address + ": " + e.getMessage());
    }
  }

  private static Socket secured(Socket plain, ClientSecurity security, String host) {
    try {
      return security.secured(plain, host);
    } catch (IOException e) {
      throw new JedisConnectionException(e.getMessage());
    }
  }

  @Override
  public @Nullable Object call(String f, String key, @Nullable Object value) throws IOException {
    Object answer = master.eval(SCRIPT, 1, key, f, JsonMapper.shared().writeValueAsString(value));
    if (awaited > 0 && master.waitReplicas(awaited, WAIT_MILLIS) < awaited) {
      throw new IOException("WAIT: fewer than " + awaited + " replicas acknowledged the write");
    }
    if (answer instanceof String word && word.startsWith("!")) {
      throw new NotDoneException(word.substring(1));
    }
    return answer;
  }

  @Override
  public void close() {
    master.close();
  }
}
