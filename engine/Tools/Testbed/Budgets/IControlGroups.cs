using Aurigraph.Units;

namespace Aurigraph.Testbed.Budgets;

/// <summary>Creates control groups with one version of the kernel's interface.</summary>
internal interface IControlGroups
{
    /// <summary>Creates a group.</summary>
    /// <param name="name">Name of the group. It must be unique. <c>OUTER/NAME</c> shares the CPU quota of an existing group.</param>
    /// <param name="cores">Maximum CPU time, in cores.</param>
    /// <param name="memory">Maximum memory, including swap. The kernel kills processes that exceed it. Null for no limit.</param>
    /// <exception cref="IOException">The machine does not support the group.</exception>
    /// <exception cref="UnauthorizedAccessException">The process has no permission to create the group.</exception>
    IControlGroup Make(string name, double cores, ByteCount? memory);
}
