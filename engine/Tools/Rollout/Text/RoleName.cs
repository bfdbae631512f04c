using Aurigraph.Units;

namespace Aurigraph.Rollout.Text;

/// <summary>Names of roles in generated files.</summary>
internal static class RoleName
{
    /// <summary>The name of a role.</summary>
    public static string Of(NodeRole role) => role switch
    {
        NodeRole.Validator => "validator",
        NodeRole.Business => "business",
        _ => "slim",
    };
}
