using System.Reflection;
using Xunit.Sdk;

namespace Aurigraph.History.Tests.Stores;

/// <summary>The case of a theory that uses PostgreSQL; skipped where it is not installed.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PostgresAttribute : DataAttribute
{
    public PostgresAttribute() => Skip = Obstacles.First(Need.Postgres);

    public override IEnumerable<object[]> GetData(MethodInfo testMethod) => [["PostgreSQL"]];
}
