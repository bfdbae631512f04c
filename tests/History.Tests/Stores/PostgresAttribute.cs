using System.Reflection;
using Xunit.Sdk;

namespace Aurigraph.History.Tests.Stores;

/// <summary>The case of a theory that uses PostgreSQL; skipped where it is not installed.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PostgresAttribute : DataAttribute
{
    public PostgresAttribute()
    {
        if (PostgresServer.Programs is null)
            Skip = "PostgreSQL is not installed: there is no initdb on the PATH or in Debian's folder.";
    }

    public override IEnumerable<object[]> GetData(MethodInfo testMethod) => [["PostgreSQL"]];
}
