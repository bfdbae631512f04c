using Aurigraph.Sim;
using Bank;

return await AurigraphSim.RunAsync(args, new SmallBank());
