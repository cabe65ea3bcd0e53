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
}

// NewServer runs at the first start and after each crash. saved is nil, or has all that you gave to out.Save.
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

type Saved struct {
	CurrentTerm int     `json:"currentTerm"`
	VotedFor    int     `json:"votedFor"`
	Log         []Entry `json:"log"`
}

// Output has all that a server can do besides replying. Call its methods as s.out.SendRequestVote(…) and so on.
type Output struct {
	answer     object
	sent, done []object
}

func (o *Output) SendRequestVote(to int, args RequestVoteArgs) {
	o.sent = append(o.sent, object{"to": to, "rpc": "RequestVote", "args": encode(args)})
}

func (o *Output) SendAppendEntries(to int, args AppendEntriesArgs) {
	o.sent = append(o.sent, object{"to": to, "rpc": "AppendEntries", "args": encode(args)})
}

func (o *Output) ResetElectionTimer() {
	o.answer["resetElectionTimer"] = true
}

func (o *Output) Apply(index int, command *string) {
	o.done = append(o.done, object{"index": index, "command": command})
}

// Save writes to the disk, before any message of this event leaves.
func (o *Output) Save(currentTerm int, votedFor int, log []Entry) {
	o.answer["save"] = encode(Saved{currentTerm, votedFor, log})
}

// The rest talks to the checker. You need not change it.

type object = map[string]any

type event struct {
	Id, Me, From   int
	Event, Command string
	Servers        []int
	Saved          *Saved
	Args, Reply    json.RawMessage
}

func handle(servers map[int]*Server, e event, out *Output) {
	defer func() {
		if failure := recover(); failure != nil {
			debug.PrintStack()
			out.answer["error"] = fmt.Sprint(failure)
		}
	}()
	s := servers[e.Me]
	switch e.Event {
	case "start":
		var peers []int
		for _, server := range e.Servers {
			if server != e.Me {
				peers = append(peers, server)
			}
		}
		s = NewServer(e.Me, peers, e.Saved, out)
		servers[e.Me] = s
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
	}
	out.answer["send"], out.answer["apply"] = out.sent, out.done
	out.answer["state"] = object{
		"role": s.role, "currentTerm": s.currentTerm, "votedFor": s.votedFor, "log": s.log,
		"commitIndex": s.commitIndex, "nextIndex": s.nextIndex, "matchIndex": s.matchIndex,
	}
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
	servers, out := map[int]*Server{}, &Output{}
	for {
		var e event
		if events.Decode(&e) != nil {
			return
		}
		*out = Output{answer: object{"id": e.Id}}
		handle(servers, e, out)
		answers.Write(append(encode(out.answer), '\n'))
	}
}
