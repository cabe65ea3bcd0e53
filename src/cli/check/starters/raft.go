// Your own Raft. Fill in the handlers from figure 2 of the paper, and run: raftpad check -- go run raft.go
//
// Use no clock, random numbers, goroutines or global variables. fmt.Println appears under its step in the report.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime/debug"
)

const NoVote = -1

// Add "snapshots" once persistence passes, and then "clients".
var stages = []string{}

type Server struct {
	me    int
	peers []int
	out   *Output

	role        string // "follower", "candidate" or "leader"
	currentTerm int
	votedFor    int
	log         []Entry // The entry with index i is log[i-1].
	commitIndex int
	lastApplied int
	nextIndex   map[int]int // by server
	matchIndex  map[int]int

	// With a snapshot, the log has only the later entries: index i is log[i-snapshot.LastIncludedIndex-1].
	snapshot Snapshot
}

// NewServer runs at the first start and after each crash. saved is nil, or has all that you have saved.
func NewServer(me int, peers []int, saved *Saved, out *Output) *Server {
	s := &Server{me: me, peers: peers, out: out, role: "follower", votedFor: NoVote}
	s.nextIndex, s.matchIndex = map[int]int{}, map[int]int{}
	return s
}

func (s *Server) OnElectionTimeout() {
}

func (s *Server) OnRequestVote(from int, args RequestVoteArgs) *RequestVoteReply {
	return nil
}

// OnRequestVoteReply also gets the request that you sent, perhaps long ago.
func (s *Server) OnRequestVoteReply(from int, args RequestVoteArgs, reply RequestVoteReply) {
}

// OnHeartbeatTimeout runs only on a leader.
func (s *Server) OnHeartbeatTimeout() {
}

func (s *Server) OnAppendEntries(from int, args AppendEntriesArgs) *AppendEntriesReply {
	return nil
}

// OnAppendEntriesReply also gets the request that you sent, perhaps long ago.
func (s *Server) OnAppendEntriesReply(from int, args AppendEntriesArgs, reply AppendEntriesReply) {
}

// OnCommand runs only on a leader.
func (s *Server) OnCommand(command string) {
}

// The stage "snapshots"

// OnCompact gets the state machine after the entry index, which you have applied.
func (s *Server) OnCompact(index int, data string) {
}

func (s *Server) OnInstallSnapshot(from int, args InstallSnapshotArgs) *InstallSnapshotReply {
	return nil
}

// OnInstallSnapshotReply also gets the request that you sent, perhaps long ago.
func (s *Server) OnInstallSnapshotReply(from int, args InstallSnapshotArgs, reply InstallSnapshotReply) {
}

// The stage "clients"

// OnRequest runs on any server. Its Store is s.out.store.
func (s *Server) OnRequest(request Request) {
}

// Store is the state machine of one server. A crash empties it. The lab shows both tables.
type Store struct {
	out     *Output
	values  map[string]string // by key
	clients map[int]LastCall  // by client
}

type LastCall struct {
	Number   int    `json:"number"`
	Response string `json:"response"`
}

func NewStore(out *Output) *Store {
	return &Store{out: out, values: map[string]string{}, clients: map[int]LastCall{}}
}

// OnApply runs in out.Apply, except for a no-op.
func (s *Store) OnApply(command string) {
}

// Snapshot returns all of the store as a text. It becomes the data of OnCompact.
func (s *Store) Snapshot() string {
	return ""
}

// OnRestore runs in out.Restore. Replace all of the store.
func (s *Store) OnRestore(data string) {
}

type Entry struct {
	Term    int     `json:"term"`
	Command *string `json:"command"` // nil in a no-op
}

type RequestVoteArgs struct {
	Term         int `json:"term"`
	CandidateId  int `json:"candidateId"`
	LastLogIndex int `json:"lastLogIndex"`
	LastLogTerm  int `json:"lastLogTerm"`
}

type RequestVoteReply struct {
	Term        int  `json:"term"`
	VoteGranted bool `json:"voteGranted"`
}

type AppendEntriesArgs struct {
	Term         int     `json:"term"`
	LeaderId     int     `json:"leaderId"`
	PrevLogIndex int     `json:"prevLogIndex"`
	PrevLogTerm  int     `json:"prevLogTerm"`
	Entries      []Entry `json:"entries"`
	LeaderCommit int     `json:"leaderCommit"`
}

type AppendEntriesReply struct {
	Term    int  `json:"term"`
	Success bool `json:"success"`
}

type Snapshot struct {
	LastIncludedIndex int    `json:"lastIncludedIndex"` // 0: no snapshot
	LastIncludedTerm  int    `json:"lastIncludedTerm"`
	Data              string `json:"data"`
}

type InstallSnapshotArgs struct {
	Term     int `json:"term"`
	LeaderId int `json:"leaderId"`
	Snapshot
}

type InstallSnapshotReply struct {
	Term int `json:"term"`
}

type Request struct {
	Client int    `json:"client"`
	Number int    `json:"number"`
	Op     string `json:"op"` // "get", "put" or "append"
	Key    string `json:"key"`
	Value  string `json:"value"`
}

type Saved struct {
	CurrentTerm int
	VotedFor    int
	Log         []Entry
	Snapshot    Snapshot
}

// Output has all that a server can do besides replying. Call its methods as s.out.SendRequestVote(…) and so on.
type Output struct {
	store                 *Store
	answer, saved         object
	sent, done, responses []object
}

func (o *Output) SendRequestVote(to int, args RequestVoteArgs) {
	o.sent = append(o.sent, object{"to": to, "rpc": "RequestVote", "args": encode(args)})
}

func (o *Output) SendAppendEntries(to int, args AppendEntriesArgs) {
	o.sent = append(o.sent, object{"to": to, "rpc": "AppendEntries", "args": encode(args)})
}

func (o *Output) SendInstallSnapshot(to int, args InstallSnapshotArgs) {
	o.sent = append(o.sent, object{"to": to, "rpc": "InstallSnapshot", "args": encode(args)})
}

func (o *Output) ResetElectionTimer() {
	o.answer["resetElectionTimer"] = true
}

func (o *Output) Apply(index int, command *string) {
	o.done = append(o.done, object{"index": index, "command": command})
	if o.store != nil && command != nil {
		o.store.OnApply(*command)
	}
}

// Restore replaces the state machine by the snapshot that ends at index.
func (o *Output) Restore(index int, data string) {
	o.done = append(o.done, object{"index": index, "data": data})
	if o.store != nil {
		o.store.OnRestore(data)
	}
}

// Save writes to the disk, before any message of this event leaves.
func (o *Output) Save(currentTerm int, votedFor int, log []Entry) {
	o.saved["currentTerm"], o.saved["votedFor"], o.saved["log"] = currentTerm, votedFor, encode(log)
}

// SaveSnapshot needs a call of Save too, for the shorter log.
func (o *Output) SaveSnapshot(snapshot Snapshot) {
	o.saved["snapshot"] = snapshot
}

func (o *Output) Respond(client int, number int, value string) {
	o.responses = append(o.responses, object{"client": client, "number": number, "value": value})
}

// The rest talks to the checker. You need not change it.

type object = map[string]any

type event struct {
	Id, Me, From, Index         int
	Event, Stage, Command, Data string
	Servers                     []int
	Saved                       *Saved
	Request                     Request
	Args, Reply                 json.RawMessage
}

func handle(servers map[int]*Server, stores map[int]*Store, e event, out *Output) {
	defer func() {
		if failure := recover(); failure != nil {
			debug.PrintStack()
			out.answer["error"] = fmt.Sprint(failure)
		}
	}()
	s := servers[e.Me]
	out.store = stores[e.Me]
	switch e.Event {
	case "start":
		var peers []int
		for _, server := range e.Servers {
			if server != e.Me {
				peers = append(peers, server)
			}
		}
		out.store = nil
		if e.Stage == "clients" {
			out.store = NewStore(out)
		}
		s = NewServer(e.Me, peers, e.Saved, out)
		servers[e.Me], stores[e.Me] = s, out.store
		out.answer["stages"] = stages
	case "electionTimeout":
		s.OnElectionTimeout()
	case "heartbeatTimeout":
		s.OnHeartbeatTimeout()
	case "command":
		s.OnCommand(e.Command)
	case "RequestVote":
		out.answer["reply"] = s.OnRequestVote(e.From, decode[RequestVoteArgs](e.Args))
	case "AppendEntries":
		out.answer["reply"] = s.OnAppendEntries(e.From, decode[AppendEntriesArgs](e.Args))
	case "RequestVoteReply":
		s.OnRequestVoteReply(e.From, decode[RequestVoteArgs](e.Args), decode[RequestVoteReply](e.Reply))
	case "AppendEntriesReply":
		s.OnAppendEntriesReply(e.From, decode[AppendEntriesArgs](e.Args), decode[AppendEntriesReply](e.Reply))
	case "compact":
		if out.store != nil {
			e.Data = out.store.Snapshot()
		}
		s.OnCompact(e.Index, e.Data)
	case "InstallSnapshot":
		out.answer["reply"] = s.OnInstallSnapshot(e.From, decode[InstallSnapshotArgs](e.Args))
	case "InstallSnapshotReply":
		s.OnInstallSnapshotReply(e.From, decode[InstallSnapshotArgs](e.Args), decode[InstallSnapshotReply](e.Reply))
	case "request":
		s.OnRequest(e.Request)
	}
	if len(out.saved) > 0 {
		out.answer["save"] = out.saved
	}
	out.answer["send"], out.answer["apply"], out.answer["respond"] = out.sent, out.done, out.responses
	state := object{
		"role": s.role, "currentTerm": s.currentTerm, "votedFor": s.votedFor, "log": s.log, "snapshot": s.snapshot,
		"commitIndex": s.commitIndex, "nextIndex": s.nextIndex, "matchIndex": s.matchIndex,
	}
	if out.store != nil {
		state["store"], state["clients"] = out.store.values, out.store.clients
	}
	out.answer["state"] = state
}

func encode(value any) json.RawMessage {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return text
}

func decode[Value any](text json.RawMessage) (value Value) {
	if err := json.Unmarshal(text, &value); err != nil {
		panic(err)
	}
	return value
}

func main() {
	events, answers := json.NewDecoder(os.Stdin), os.Stdout
	os.Stdout = os.Stderr
	servers, stores, out := map[int]*Server{}, map[int]*Store{}, &Output{}
	for {
		var e event
		if events.Decode(&e) != nil {
			return
		}
		*out = Output{answer: object{"id": e.Id}, saved: object{}}
		handle(servers, stores, e, out)
		answers.Write(append(encode(out.answer), '\n'))
	}
}
