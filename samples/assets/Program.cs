using Assets;
using Aurigraph.Sim;

return await AurigraphSim.RunAsync(args, new AssetRegistry());
