using System.Diagnostics;
using Aurigraph.Experiment;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>A Redis that keeps nothing on disk.</summary>
internal sealed class TestRedis : TestServer
{
    public static string? Program { get; } = ProgramOnPath.Find("redis-server");

    public RedisSettings Settings => new(Address, PasswordFile);

    protected override Process Launch()
    {
        File.WriteAllText(Path.Combine(Folder, "redis.conf"), $"bind 127.0.0.1\nport {Address.Port}\nsave \"\"\nrequirepass {Password}\n");
        return Run(null, Program!, "redis.conf");
    }
}
